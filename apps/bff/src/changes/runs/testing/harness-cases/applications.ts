import type { HarnessCase } from '../harness-rig.ts'

const [vmid, name, label, id] = [101, 'notes', '20261227-043000', '2026122704300000']
const image = 'notes:latest'

const services = [{ name: 'web', image, version: '1', port: 8080, volumes: ['data'] }]
const system = { docker: { projects: [{ name, services }], pullSeconds: 1, upSeconds: 1 } }
const world = {
  nodes: [{ name: 'pve' }],
  storages: [{ id: 'local-lvm', type: 'lvmthin', content: 'images', total: 2 ** 40, used: 0 }],
  guests: [{ vmid, name: 'docker', node: 'pve', config: { agent: '1' }, system }],
  registry: { [image]: { version: '2' } },
}
const listed = { scenario: 'applications', world, withApplications: { vmid } }

const afterUpdate = {
  ...listed,
  input: { vmid, name, label },
  withApplications: { vmid, undecided: { name, label, id } },
  prepare: [
    { type: 'application-job', vmid, id, project: name, action: 'pull' },
    { type: 'snapshot-add', vmid, name: `pre-update-${label}` },
    { type: 'application-job', vmid, id, project: name, action: 'up' },
  ],
}

export const applicationCases: readonly HarnessCase[] = [
  { ...listed, runbook: 'application-update', input: { vmid, name } },
  { ...listed, runbook: 'application-restart', input: { vmid, name, service: 'web' }, waitsForNodeClock: true },
  { ...afterUpdate, runbook: 'application-rollback' },
  { ...afterUpdate, runbook: 'application-recheck' },
  { ...afterUpdate, runbook: 'application-keep' },
]
