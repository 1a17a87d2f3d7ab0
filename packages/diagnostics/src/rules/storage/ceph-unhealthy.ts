import { expectedAbsenceSec } from '@steward/verdicts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput } from '../../engine/rule-input.ts'
import { joinSorted } from '../../helpers/numbers.ts'

/** With these, disks hang already, although Ceph may only call them warnings. */
const blocking = /^(POOL_FULL|OSD_FULL|PG_AVAILABILITY|SLOW_OPS)$/

/** What Ceph reports while a node is away, and until its copies are up to date again. */
const ofMissingNode = /^(OSD_DOWN|OSD_HOST_DOWN|MON_DOWN|MGR_DOWN|PG_DEGRADED|OSDMAP_FLAGS)$/
const recoverySec = 300

/** Ceph's own health checks: OSDs that are down, full pools, damaged data. Its messages are passed on. */
export const cephUnhealthy = defineRule({
  id: 'ceph-unhealthy',
  area: 'storage',
  severity: 'warning',
  causedBy: ['network', 'firewall'],
  effects: { blocksIfCritical: ['stops-node'], scope: 'cluster' },
  needs: ['ceph', 'stoppingNodes'],
  atOnce: true,
  fix: 'check-ceph',
  repairs: { manual: 'Ceph is managed in PVE' },
  learnMore: 'https://docs.ceph.com/en/latest/rados/operations/health-checks/',
  whenAbsent: ({ inputs: { ceph } }) =>
    isMissingInput(ceph) || (ceph.value && 'error' in ceph.value) ? 'unchecked' : 'gone',
  check: ({ ceph, stoppingNodes }, { passed }) => {
    const status = ceph.value
    if (status === null || 'error' in status || status.health === 'HEALTH_OK') return []
    const isGrave = status.health === 'HEALTH_ERR' || status.checks.some(({ name }) => blocking.test(name))
    // `noout` is set on purpose for maintenance, including by a rolling update.
    const isOnlyNoout =
      status.checks.length > 0 && status.checks.every(({ message }) => message === 'noout flag(s) set')
    const { value: stopping, endedAt } = stoppingNodes
    const isExpected =
      status.checks.every(({ name }) => ofMissingNode.test(name)) &&
      (stopping.some(({ since }) => !passed(since, expectedAbsenceSec)) ||
        (endedAt !== undefined && !passed(endedAt, recoverySec)))
    return [
      {
        subject: { kind: 'cluster', id: 'ceph' },
        severity: isGrave
          ? ('critical' as const)
          : isOnlyNoout || isExpected
            ? ('notice' as const)
            : ('warning' as const),
        params: {
          health: status.health,
          up: status.osdsUp ?? '?',
          osds: status.osds ?? '?',
          checks: joinSorted(status.checks.map(({ name, message }) => (message === '' ? name : message))),
        },
        evidence: [
          evidenceFrom(ceph, 'health.status', status.health),
          ...status.checks.map(({ name, message }) => evidenceFrom(ceph, name, message)),
        ],
      },
    ]
  },
})
