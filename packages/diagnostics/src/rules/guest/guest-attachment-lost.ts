import { page, rebootGuest, when } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput } from '../../engine/rule-input.ts'
import { guestMatch, guestsWithConfig, isRunning } from '../../helpers/inspected-guests.ts'

/** PVE goes on calling such a guest "running". Only the first loss of each guest is named. */
export const guestAttachmentLost = defineRule({
  id: 'guest-attachment-lost',
  area: 'guest',
  severity: 'warning',
  impact: 'outage',
  causedBy: ['guest-devices', 'storage-access'],
  needs: ['guests', 'guestConfigs'],
  wants: ['nodeAttachments'],
  confirmSec: 60,
  onlyInTests: 'needs SSH access, which the scenarios are diagnosed without',
  fix: 'restore-attachment',
  repairs: [
    when(({ values }) => values['context'] === 'outdated', rebootGuest),
    page('diagnose', 'guests/{{vmid}}/diagnose?symptom=attachment'),
  ],
  alsoRepairedBy: ['guest-attach', 'guest-container-device', 'guest-device-remove', 'guest-disk-detach'],
  check: (inputs) =>
    guestsWithConfig(inputs)
      .filter(isRunning)
      .flatMap((item) => {
        const { vmid, node, startedAt } = item.guest
        const reading = isMissingInput(inputs.nodeAttachments) ? undefined : inputs.nodeAttachments.read.get(node)
        const lost = reading?.value?.lost.find((other) => other.vmid === vmid)
        if (!reading || !lost || reading.readAt < (startedAt ?? 0)) return []
        const { key, source, path, loss } = lost
        return guestMatch(item, key.startsWith('entry') ? [] : [key], {
          params: { node, source, thing: path ?? source, context: loss },
          evidence: [evidenceFrom(reading, source, loss)],
        })
      }),
})
