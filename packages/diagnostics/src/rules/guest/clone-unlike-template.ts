import { plan } from '@steward/causes/repairs'
import { baseTemplateVmid, findBootDifference, parseDisks } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'
import { scanVms } from '../../helpers/scan-configs.ts'

const templates = scanVms(
  (config) =>
    parseDisks(config.values)
      .map(({ volume }) => baseTemplateVmid(volume ?? ''))
      .find((vmid) => vmid !== null) ?? null,
)

/** A linked clone runs its template's operating system, which may not find its disk on different virtual hardware. */
export const cloneUnlikeTemplate = defineRule({
  id: 'clone-unlike-template',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-config'],
  needs: ['guests', 'guestConfigs'],
  onlyInTests: 'clones are made with the hardware of their template',
  fix: 'make-like-template',
  repairs: [plan(['Fix', '修复'], 'guest-like-template', ({ vmid }) => ({ vmid }))],
  check: (facts) =>
    templates(facts).flatMap(({ item, held: source }) => {
      const template = facts.guestConfigs.read.get(String(source))
      const difference = template ? findBootDifference(item.config.values, template.value.values) : null
      if (!template || !difference) return []
      const { option, own, wanted } = difference
      return [
        guestMatch(item, [option], {
          params: { option, own, wanted, source: String(source) },
          evidence: [evidenceFrom(template, option, template.value.values[option])],
        }),
      ]
    }),
})
