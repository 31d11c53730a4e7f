---
blog_image: nginx:1.27
blog_port: 80
