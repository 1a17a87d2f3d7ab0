import type { ApplicationRow } from '@steward/contracts'
import { paths } from '../../routes/index.ts'
import { toPlanSearch } from '../../runs/index.ts'

type Named = Pick<ApplicationRow, 'vmid' | 'name'>

export const updateLink = (cluster: string, { vmid, name }: Named) =>
  paths.planRun(cluster, toPlanSearch({ runbook: 'application-update', input: { vmid, name } }))

export const scheduleLink = (cluster: string, { vmid, name }: Named) =>
  paths.scheduleForm(cluster, { action: 'application-updates', vmids: String(vmid), applications: name })
