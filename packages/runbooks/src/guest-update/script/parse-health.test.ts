import { expect, test } from 'vitest'
import { parseGuestHealth } from './parse-health.ts'
import { recorded } from './testing/recorded.ts'

const health = (name: string, lines: string[]) =>
  parseGuestHealth(`@steward health\n@${name}\n${lines.join('\n').replaceAll(/^/gm, '|')}\n@end`)

test('a recorded container has its permanent services and its ports', () => {
  expect(parseGuestHealth(recorded.systemd)).toEqual({
    isBooting: false,
    units: { active: ['demo-web.service', 'nginx.service'], failed: [] },
    ports: [22, 80, 8080],
    containers: null,
  })
})

test('units that come and go are left out', () => {
  const unit = (name: string, more = '', state = 'active') => `Id=${name}.service\nActiveState=${state}\n${more}\n`
  const units = [
    unit('user@1000'),
    unit('sshd@3-192.0.2.1:22-192.0.2.2:50000'),
    unit('steward-update-0123456789abcdef'),
    unit('run-u7', 'Transient=yes'),
    unit('logrotate', 'Type=oneshot', 'failed'),
    unit('packagekit', 'BusName=org.freedesktop.PackageKit\nUnitFileState=static'),
    unit('libvirtd', 'TriggeredBy=libvirtd.socket\nUnitFileState=enabled'),
    unit('firewalld', 'BusName=org.fedoraproject.FirewallD1\nUnitFileState=enabled'),
    unit('postgresql@17-main'),
    unit('docker', 'TriggeredBy=docker.socket', 'failed'),
  ]
  expect(health('systemd', units)?.units).toEqual({
    active: ['firewalld.service', 'postgresql@17-main.service'],
    failed: ['docker.service'],
  })
})

test('OpenRC’s services are read', () => {
  const lines = [' sshd [ started ]', ' nginx [ crashed ]', ' crond [ stopped ]', ' caddy [ started 00:10:02 (0) ]']
  expect(health('openrc', lines)?.units).toEqual({ active: ['caddy', 'sshd'], failed: ['nginx'] })
})

test('random ports and X11 forwarding are left out', () => {
  expect(health('ports', ['00000000:A001', '0100007F:177A', '0100007F:1538', '00000000:FDE8'])?.ports).toEqual([
    5432, 65_000,
  ])
})

test('only lasting Docker containers count, and a daemon that is down has none', () => {
  const lines = [
    '/web running false starting',
    '/db running false healthy',
    '/cache running false ',
    '/job running true ',
    '/loop restarting false ',
  ]
  expect(health('docker', lines)?.containers).toEqual([
    { name: 'cache', isHealthy: null },
    { name: 'db', isHealthy: true },
    { name: 'web', isHealthy: null, isStarting: true },
  ])
  expect(health('docker', [])?.containers).toEqual([])
})

test('a secret in a service’s log is masked, because the line goes into notifications', () => {
  const text = health('errors', ['db FATAL: cannot use DB_PASSWORD=hunter2'])?.errors?.[0]?.text
  expect(text).toContain('FATAL: cannot use DB_PASSWORD=')
  expect(text).not.toContain('hunter2')
})
