# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# A host as a provider delivers it: with systemd, sshd and Python, and without Docker.
ARG IMAGE
FROM ${IMAGE}

# The containers share the kernel, the devices and the clock of the runner. These units would change them.
RUN mkdir -p /etc/systemd/system \
    && for unit in systemd-sysctl systemd-modules-load systemd-binfmt systemd-udevd systemd-udev-trigger \
        systemd-timesyncd apparmor getty@ console-getty; do \
        ln -sf /dev/null "/etc/systemd/system/${unit}.service"; \
    done

# policy-rc.d of an image keeps packages from starting their services. Each host gets its own machine ID at boot.
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends \
        systemd systemd-sysv dbus openssh-server sudo ca-certificates python3 python3-apt \
        curl iproute2 iputils-ping kmod procps tcpdump \
    && rm -rf /usr/sbin/policy-rc.d /var/lib/dbus/machine-id /var/lib/apt/lists/* \
    && truncate --size 0 /etc/machine-id \
    && systemctl mask apt-daily.timer apt-daily-upgrade.timer

# Only `docker exec` starts an sshd with this file, so the login needs no key. The sshd on port 22 refuses an empty password.
RUN passwd --delete root \
    && printf 'PermitRootLogin yes\nPermitEmptyPasswords yes\nSubsystem sftp internal-sftp\n' >/etc/ssh/molecule.conf \
    && echo 'd /run/sshd' >/etc/tmpfiles.d/molecule.conf

# Jobs with a schedule get their timers, but systemd skips each run.
RUN mkdir /etc/systemd/system/meshwork-job-.service.d \
    && printf '[Unit]\nConditionVirtualization=!container\n' >/etc/systemd/system/meshwork-job-.service.d/molecule.conf

ENV container=docker
# Docker cannot keep its data on the overlayfs of a container.
VOLUME ["/var/lib/docker", "/var/lib/containerd"]
STOPSIGNAL SIGRTMIN+3
ENTRYPOINT ["/lib/systemd/systemd"]
