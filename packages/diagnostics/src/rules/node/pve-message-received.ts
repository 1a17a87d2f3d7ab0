import type { PveMessage } from '@steward/contracts'
import { defineRule, type Severity } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject } from '../../helpers/nodes.ts'

/**
 * PVE's notifications that no other rule covers: mails to root (SMART, ZFS, cron), new packages, and backups that
 * Steward could not watch.
 */
export const pveMessageReceived = defineRule({
  id: 'pve-message-received',
  area: 'node',
  severity: 'warning',
  notification: { end: 'silent' },
  causedBy: [],
  effects: {
    optOut: { from: 'all', reason: 'it repeats a message about the past, and says nothing about the present state' },
  },
  needs: ['pveMessages'],
  // PVE sends no message when such a problem is resolved, so each is shown for a fixed time.
  settings: { told: { unit: 'hours', home: 24, production: 24, min: 1, max: 720 } },
  atOnce: true,
  onlyInTests: 'nothing in a simulated world sends such notifications by itself',
  fix: 'read-pve-message',
  repairs: { manual: 'the message can be about anything' },
  check: ({ pveMessages }, { now, settings }) =>
    pveMessages.value.flatMap((message) => {
      const { at, node, kind, topic, title, text } = message
      const severity = severityOf(message)
      if (severity === null || now - at > settings.told * 3600) return []
      return [
        {
          subject:
            node === null ? { kind: 'cluster' as const, id: topic } : nodeSubject(node, topic.slice(node.length + 1)),
          severity,
          began: at,
          params: { title, text, node: node ?? 'PVE' },
          evidence: [evidenceFrom({ ...pveMessages, readAt: at }, kind, message.severity)],
        },
      ]
    }),
})

function severityOf({ severity, kind }: PveMessage): Severity | null {
  if (kind === 'package-updates') return 'notice'
  if (severity === 'info' || severity === 'notice') return null
  return kind === 'fencing' ? 'critical' : 'warning'
}
