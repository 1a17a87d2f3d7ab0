import type { Severity } from '../engine/define-rule.ts'
import type { Service } from '../engine/rule-input.ts'

/** A unit that is not installed, masked or disabled is off on purpose; one that is starting does not count as down. */
export function isDown(service: Service): boolean {
  const unit = service['unit-state']
  if (unit === undefined) return service.state === 'failed'
  if (!unit.startsWith('enabled')) return false
  return ['failed', 'inactive'].includes(service['active-state'] ?? '') || ['failed', 'dead'].includes(service.state)
}

/** The services that PVE needs. All others are up to the administrator, and syslog has no unit on PVE 9. */
const weights: Readonly<Record<string, Severity>> = {
  'pve-cluster': 'critical',
  corosync: 'critical',
  pvedaemon: 'critical',
  pveproxy: 'critical',
  pvestatd: 'warning',
  pvescheduler: 'warning',
  'pve-ha-crm': 'warning',
  'pve-ha-lrm': 'warning',
  chrony: 'notice',
}

/** Severity of a stopped service; null if it is running or not needed. `members`: nodes of the cluster. */
export function missedSeverity(service: Service, members: number): Severity | null {
  // A node that was never in a cluster does not need it.
  if (!isDown(service) || (service.service === 'corosync' && members < 2)) return null
  return weights[service.service] ?? null
}
