import { expect, test } from 'vitest'
import { nodeFreeRepositories } from './repositories.ts'

test('losing the Ceph repository is reported', () => {
  const warnings = (uri: string, component: string) => {
    const entry = { file: '/etc/apt/sources.list.d/a.sources', index: 0, enabled: true }
    const paid = [{ ...entry, components: [component], uris: [`https://enterprise.proxmox.com/debian/${uri}`] }]
    const readings = { online: true, paid, free: false, subscribed: false }
    return nodeFreeRepositories
      .checks({ node: 'pve1' }, readings)
      .flatMap(({ id, level }) => (level === 'warning' ? [id] : []))
  }
  expect(warnings('ceph-squid', 'enterprise')).toEqual(['ceph'])
  expect(warnings('pve', 'pve-enterprise')).toEqual([])
})
