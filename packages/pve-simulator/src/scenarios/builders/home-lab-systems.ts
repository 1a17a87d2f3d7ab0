import type { GuestPackageDescription, GuestSystemDescription } from '../../world/description-system.ts'
import type { GuestDescription } from '../../world/description.ts'
import { dockerHostApplications, frigateApplications, immichApplications } from './home-lab-applications.ts'

/** Packages that are built from one source, and so share their versions. */
const updates = (
  names: string,
  from: string,
  to: string,
  more: Partial<GuestPackageDescription> = {},
): GuestPackageDescription[] => names.split(' ').map((name) => ({ name, from, to, ...more }))

const accounts: Readonly<Record<string, { user: string; uid: number }>> = {
  jellyfin: { user: 'jellyfin', uid: 107 },
  'paperless-webserver': { user: 'paperless', uid: 1000 },
  unifi: { user: 'unifi', uid: 104 },
  'grafana-server': { user: 'grafana', uid: 472 },
  apache2: { user: 'www-data', uid: 33 },
}

const services = (ports: Readonly<Record<string, number | null>>) =>
  Object.entries({ ssh: 22, cron: null, ...ports }).map(([name, port]) => ({
    name,
    ...(port !== null && { port }),
    ...accounts[name],
  }))

const openssl = updates('openssl', '3.5.1-1', '3.5.1-1+deb13u1', { security: true })
const tzdata = updates('tzdata', '2026a-0+deb13u1', '2026b-0+deb13u1')
const olderTzdata = updates('tzdata', '2026a-0+deb12u1', '2026b-0+deb12u1')
const curl = updates('curl libcurl4t64', '8.14.1-2', '8.14.1-2+deb13u1')

const systems: Readonly<Record<number, GuestSystemDescription>> = {
  101: { os: 'home-assistant' },
  102: {
    os: 'debian-12',
    services: services({ 'pihole-FTL': 53, unbound: 5335 }),
    packages: [...olderTzdata, ...updates('bind9-dnsutils bind9-host bind9-libs', '1:9.18.33-1', '1:9.18.41-1')],
  },
  103: {
    os: 'ubuntu',
    services: services({ jellyfin: 8096, nginx: 80 }),
    packages: [
      ...updates('openssl', '3.0.13-0ubuntu3.5', '3.0.13-0ubuntu3.6', { security: true }),
      ...updates('jellyfin jellyfin-server jellyfin-web', '10.11.2+ubu2404', '10.11.3+ubu2404'),
      ...updates('jellyfin-ffmpeg7', '7.1.2-3-noble', '7.1.2-4-noble'),
      ...updates('linux-image-generic', '6.8.0-87.88', '6.8.0-88.89', { needsReboot: true }),
    ],
  },
  104: {
    services: services({ nginx: 80, 'paperless-webserver': 8000, 'redis-server': 6379 }),
    // The demo's update that has to be rolled back.
    installSeconds: 0.2,
    packages: [
      ...updates('nginx', '1.26.3-3', '1.26.3-3+deb13u1', { breaks: 'nginx' }),
      ...updates('nginx-common', '1.26.3-3', '1.26.3-3+deb13u1'),
      ...tzdata,
    ],
  },
  105: {
    services: services({ apache2: 443, mariadb: 3306, 'php8.4-fpm': null }),
    packages: [
      ...openssl,
      ...updates('php8.4-cli php8.4-common php8.4-fpm php8.4-gd php8.4-mysql php8.4-xml', '8.4.11-1', '8.4.16-1'),
      ...updates('apache2 apache2-bin', '2.4.65-2', '2.4.66-1'),
      ...curl,
      ...tzdata,
    ],
  },
  106: {
    os: 'debian-12',
    services: services({ unifi: 8443 }),
    packages: [...updates('unifi', '9.4.19-29977-1', '9.5.21-31260-1'), ...olderTzdata],
  },
  107: { services: services({ vaultwarden: 8000, caddy: 443 }) },
  108: { services: services({ docker: null }), docker: immichApplications },
  109: { services: services({ 'grafana-server': 3000 }) },
  110: { os: 'ubuntu', services: services({ minecraft: 25_565 }) },
  112: { services: services({ docker: null }), docker: frigateApplications },
  113: {
    services: services({ docker: 443, containerd: null }),
    docker: dockerHostApplications,
    containers: [{ name: 'traefik', image: 'traefik:v3.5', healthy: true }],
    mounts: [{ path: '/mnt/nas', type: 'nfs4', source: 'nas.home.arpa:/volume1/apps' }],
    packages: [
      ...openssl,
      ...updates('docker-ce docker-ce-cli docker-ce-rootless-extras', '5:28.5.1-1', '5:28.5.2-1'),
      ...updates('containerd.io', '1.7.28-1', '1.7.28-2'),
      ...updates('docker-compose-plugin', '2.40.2-1', '2.40.3-1'),
      ...updates('linux-image-amd64', '6.12.48-1', '6.12.57-1', { needsReboot: true }),
      ...updates('systemd systemd-sysv systemd-timesyncd libsystemd0 libudev1 udev', '257.8-1', '257.9-1'),
      ...updates('libc6 libc-bin locales', '2.41-12', '2.41-12+deb13u1'),
      ...updates('git git-man', '1:2.47.2-0.2', '1:2.47.3-0+deb13u1'),
      ...curl,
      ...tzdata,
    ],
  },
}

/** Adds what runs inside a guest, and the updates that wait there. */
export function withSystem(guest: GuestDescription): GuestDescription {
  const system = systems[guest.vmid]
  return system ? { ...guest, system } : guest
}
