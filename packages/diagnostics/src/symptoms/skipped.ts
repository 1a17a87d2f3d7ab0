import { page, setUpAgent, type RepairBuilder } from '@steward/causes/repairs'
import type { LocalizedText, SkippedCheck, Symptom } from '@steward/contracts'
import { shareTestsOf } from './attachments/index.ts'
import { hasBooted } from './boot.ts'
import { attachmentFactsOf, type InspectionObstacle, type SymptomFacts } from './facts.ts'
import { needsNodeReport } from './network/index.ts'
import { hasFreshReport } from './network/link.ts'
import { repairsFor } from './result.ts'
import { measure } from './slow/load.ts'
import { localize } from './text.ts'

const setUpSsh = page('set-up', 'ssh-access')

const obstacles: Record<InspectionObstacle | 'not-booted', [LocalizedText, ...RepairBuilder[]]> = {
  'not-requested': [localize('only-on-request')],
  'no-permission': [localize('needs-agent-permission')],
  'not-booted': [localize('needs-running-system')],
  'no-agent': [localize('needs-running-guest-agent'), setUpAgent],
  'needs-root': [localize('only-root-pam-can-look-inside-containers')],
  'needs-ssh': [localize('needs-ssh-access-to-node'), setUpSsh],
  'needs-switch': [localize('needs-ssh-diagnosis'), setUpSsh],
  'script-outdated': [localize('ssh-script-outdated'), setUpSsh],
  'node-busy': [localize('node-busy')],
  unsupported: [localize('needs-linux')],
  failed: [localize('no-result')],
}

/** What could not be checked, and what would allow it. */
export function skippedChecksOf(facts: SymptomFacts): SkippedCheck[] {
  const { guest, row, inside, insideObstacle, topology, metrics, at } = facts
  const all: SkippedCheck[] = []
  const add = (
    id: string,
    symptoms: Symptom[],
    label: LocalizedText,
    ...[reason, ...repairs]: [LocalizedText, ...RepairBuilder[]]
  ) => all.push({ id, symptoms, label, reason, repairs: repairsFor(guest, repairs) })
  if (at === undefined && guest.state !== 'ok') {
    add(
      'running',
      ['network', 'page', 'slow', 'attachment'],
      localize('network-page-speed-and-devices'),
      guest.state === 'unknown' ? localize('state-late') : localize('guest-is-stopped-or-stuck'),
    )
    return all
  }
  if (measure(facts).load['cpu'] === undefined)
    add('metrics', ['slow'], localize('load-of-guest'), localize('no-metrics'))
  if (!metrics?.node.length)
    add(
      'node',
      ['network', 'slow'],
      localize('node-network-and-load'),
      facts.seesNode ? localize('no-node-metrics') : localize('needs-sys-audit-on-node'),
    )
  if (at !== undefined) {
    add('history', ['slow'], localize('processes-and-latency-at-that-time'), localize('pve-keeps-no-history-of-them'))
    return all
  }
  if (insideObstacle)
    add(
      'inside',
      ['boot', 'network', 'page', 'attachment'],
      localize('checks-from-inside'),
      ...obstacles[hasBooted(facts) === false ? 'not-booted' : insideObstacle],
    )
  if (inside && !inside.attachments && guest.kind === 'lxc')
    add('attachments', ['attachment'], localize('mounts-and-devices-from-inside'), ...obstacles['script-outdated'])
  const tests = shareTestsOf(attachmentFactsOf(facts))
  if (tests.length > 0)
    all.push({
      id: 'write-test',
      symptoms: ['attachment'],
      label: localize('what-nas-allows'),
      reason: localize('creates-and-removes-one-empty-file'),
      repairs: tests,
    })
  if (inside && !inside.internet)
    add('internet', ['network'], localize('internet-from-inside'), localize('opens-one-connection-to-target'))
  if (topology.nodes.get(guest.node)?.interfaces && !hasFreshReport(facts) && needsNodeReport(facts))
    add('ports', ['network'], localize('cables-and-bridge-ports'), localize('needs-system-report'))
  if (row.webPage !== null && !facts.page) add('page', ['page'], localize('web-page'), localize('needs-approval'))
  if (!facts.firewall) add('firewall', ['network', 'page'], localize('pve-firewall'), localize('firewall-unread'))
  return all
}
