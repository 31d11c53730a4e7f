# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
doctor_fail: true
doctor_report_path: ""
doctor_junit_path: ""
doctor_metrics_path: ""
doctor_watch_seconds: 3
