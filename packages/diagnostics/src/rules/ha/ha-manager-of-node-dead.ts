import { startService } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { activeHaServicesOf, isHaManagerDead } from '../../helpers/ha.ts'
import { hasJustBooted, nodeSubject } from '../../helpers/nodes.ts'

/** Reports a node whose HA manager is dead. That goes without saying for a node that is offline or was removed. */
export const haManagerOfNodeDead = defineRule({
  id: 'ha-manager-of-node-dead',
  area: 'ha',
  severity: 'warning',
  traits: { logUnit: 'pve-ha-lrm' },
  causedBy: [],
  effects: { warns: ['stops-node'], scope: 'cluster' },
  needs: ['ha', 'nodes'],
  confirmSec: 60,
  onlyInTests: 'in the scenarios, HA managers only die together with their nodes',
  fix: 'restart-lrm',
  repairs: [startService('pve-ha-lrm')],
  alsoRepairedBy: ['node-start-service'],
  check: ({ ha, nodes }, { passed }) => {
    const members = new Set(
      nodes.value
        .filter(
          (node) => node.state !== 'offline' && node.state !== 'cut-off' && !node.ghost && !hasJustBooted(node, passed),
        )
        .map((node) => node.name),
    )
    const services = activeHaServicesOf(ha.value)
    // Without quorum no manager can write its status.
    const quorum = ha.value.find((row) => row.type === 'quorum')
    if (services.length === 0 || (quorum && !quorum.quorate)) return []
    return ha.value
      .filter((row) => row.type === 'lrm' && isHaManagerDead(row))
      .flatMap((row) => {
        const name = row.node ?? row.id.replace(/^lrm:/, '')
        if (!members.has(name)) return []
        const here = services.filter((service) => service.node === name)
        return [
          {
            subject: nodeSubject(name, 'lrm'),
            params: { node: name, guests: here.length },
            evidence: [evidenceFrom(ha, row.id, row.status)],
            explains: here.map((service) => service.subject),
          },
        ]
      })
  },
})
