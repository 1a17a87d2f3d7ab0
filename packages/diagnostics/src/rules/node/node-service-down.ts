import { startNamedService } from '@steward/causes/repairs'
import { whenNodeResponds } from '../../engine/absence.ts'
import { defineRule, type ProblemSubject } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput, type RuleInputs } from '../../engine/rule-input.ts'
import { stoppedServiceSeverity } from '../../helpers/node-services.ts'
import { hasJustBooted, nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'

export const nodeServiceDown = defineRule({
  id: 'node-service-down',
  area: 'node',
  severity: 'warning',
  traits: { logUnit: null },
  causedBy: ['packages'],
  needs: ['nodes', 'nodeServices'],
  wants: ['tasks'],
  // While a node boots, a single reading may show any service as stopped.
  secondReading: true,
  // The problem ends as soon as a reading shows the service running.
  atOnce: true,
  incident: 'begins',
  fix: 'repair-service',
  repairs: [startNamedService],
  whenAbsent: whenNodeResponds,
  check: ({ nodes, nodeServices, tasks }, { passed }) => {
    const members = nodes.value.filter(({ ghost }) => !ghost).length
    return readingsOfOnlineNodes(nodeServices, nodes).flatMap(({ node, part }) =>
      part.value.flatMap((service) => {
        const severity = stoppedServiceSeverity(service, members)
        if (severity === null) return []
        const hasFailed = service['active-state'] === 'failed' || service.state === 'failed'
        if (!hasFailed && (hasJustBooted(node, passed) || startsGuests(node.name, tasks))) return []
        return [
          {
            subject: nodeSubject(node.name, service.service),
            severity,
            isConfirmed: service.service === 'corosync' && node.state === 'cut-off',
            params: { node: node.name, service: service.service, state: service.state, context: service.service },
            evidence: [
              evidenceFrom(part, `${service.service} state`, service.state),
              evidenceFrom(part, `${service.service} active-state`, service['active-state']),
              evidenceFrom(part, `${service.service} unit-state`, service['unit-state']),
            ],
            explains: consequences(node.name, service.service),
          },
        ]
      }),
    )
  },
})

/** After a boot, some services wait until the last guest was started, which may take many minutes. */
const startsGuests = (node: string, tasks: RuleInputs['tasks']): boolean =>
  !isMissingInput(tasks) &&
  tasks.value.some((task) => task.node === node && task.type === 'startall' && task.state === 'running')

function consequences(node: string, service: string): ProblemSubject[] {
  // A stopped corosync explains why the other nodes have lost this one.
  if (service === 'corosync') return [{ kind: 'cluster', id: 'quorum' }, nodeSubject(node)]
  if (service === 'pvestatd') return [nodeSubject(node, 'statistics')]
  return service === 'pve-ha-lrm' ? [nodeSubject(node, 'lrm')] : []
}
