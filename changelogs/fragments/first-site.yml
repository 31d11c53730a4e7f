---
minor_changes:
  - site - each read of a host starts faster, because it reads the routes without pyroute2. So the plan of a new host also sees the routes
    outside of the main table, such as those of wg-quick and Tailscale, before pyroute2 is installed.
  - firewall - the first run on a host reloads systemd once instead of twice.
  - preflight_host - the module sends and compiles less code.
