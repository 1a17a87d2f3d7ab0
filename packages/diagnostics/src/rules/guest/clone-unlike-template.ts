import { plan } from '@steward/causes/repairs'
import { baseTemplateVmid, findBootDifference, findTemplateOf, parseDisks } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'
import { scanVms } from '../../helpers/scan-configs.ts'
import { readingOf } from '../../helpers/topology.ts'

const bootSec = 600

const possibleClones = scanVms(({ values }) => {
  if (parseDisks(values).some(({ volume }) => baseTemplateVmid(volume) !== null)) return 'linked'
  return 'meta' in values ? 'independent' : null
})

/**
 * A clone runs its template's operating system, which may not find its disk on different virtual hardware. One with
 * disks of its own is often changed on purpose, so it is only reported with a sign that it has not booted.
 */
export const cloneUnlikeTemplate = defineRule({
  id: 'clone-unlike-template',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-config'],
  needs: ['guests', 'guestConfigs'],
  wants: ['agents'],
  onlyInTests: 'clones are made with the hardware of their template',
  fix: 'make-like-template',
  repairs: [plan('fix', 'guest-like-template', ({ vmid }) => ({ vmid }))],
  check(facts, { passed }) {
    const suspects = possibleClones(facts).filter(({ item: { guest }, held }) => {
      if (held === 'linked') return true
      const agent = readingOf(facts.agents, guest.id)
      return (
        guest.state === 'running' &&
        agent?.answers === false &&
        passed(Math.max(agent.since, guest.startedAt ?? 0), bootSec)
      )
    })
    if (suspects.length === 0) return []
    const templates = [...facts.guestConfigs.read]
      .filter(([, { value }]) => 'template' in value.values)
      .map(([id, reading]) => ({ vmid: Number(id), values: reading.value.values, reading }))
    return suspects.flatMap(({ item }) => {
      const template = findTemplateOf(item.config.values, templates)
      const difference = template && findBootDifference(item.config.values, template.values)
      if (!template || !difference) return []
      const { option, own, wanted } = difference
      return [
        guestMatch(item, [option], {
          params: { option, own, wanted, source: String(template.vmid) },
          evidence: [evidenceFrom(template.reading, option, template.values[option])],
        }),
      ]
    })
  },
})
