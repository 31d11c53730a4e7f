---
/info: manager_brief
/networks: []
/services: [api_with_db_2]
/secrets: [db, db_2]
