# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
verify_tcp_ports: {}
verify_retry_for: 10
verify_deadline: 60
verify_report_path: ""
verify_junit_path: ""
