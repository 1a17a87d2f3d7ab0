import type { RunCheck } from '@steward/contracts'
import { advise, inform, listChecks, warn } from '../../define-runbook.ts'
import { makePlan } from '../../engine/plan.ts'
import type { PveReader } from '../../pve-reader.ts'
import { checkEachGuest, type StoredCheck } from '../../save-point/each-guest.ts'
import { say } from '../../say.ts'
import { joinSome } from '../report.ts'
import { applicationUpdate } from './update.ts'

type Named = { vmid: number; name: string }

export type QueuedApplications = {
  applications: readonly (Named & { rollsBack: boolean; leavesData: boolean })[]
  skippedApplications: readonly (Named & { reason: StoredCheck })[]
}

async function readOne({ vmid, name }: Named, by: 'batch' | 'schedule', pve: PveReader) {
  const [judged] = await checkEachGuest([vmid], pve, async () => {
    const { checks, application } = await makePlan(applicationUpdate, { vmid, name, by }, pve)
    // A schedule waits for a busy guest, and checks it when its turn has come.
    const isBusy = by === 'schedule' && pve.guestUpdate.isUpdating(vmid)
    return { found: application, checks: isBusy ? [] : checks.filter(({ id }) => by !== 'schedule' || id !== 'lock') }
  })
  return { vmid, name, plan: judged?.found, reason: judged?.reasons[0] }
}

/** Sorts the applications of a batch into those that can be updated now, and those that are left out. */
export async function readApplications(
  wanted: readonly Named[],
  by: 'batch' | 'schedule',
  pve: PveReader,
): Promise<QueuedApplications> {
  const judged: Awaited<ReturnType<typeof readOne>>[] = []
  for (const one of new Map(wanted.map((it) => [`${it.vmid} ${it.name}`, it])).values())
    judged.push(await readOne(one, by, pve))
  return {
    applications: judged.flatMap(({ vmid, name, plan, reason }) =>
      reason
        ? []
        : {
            vmid,
            name,
            rollsBack: plan?.onFailure === 'roll-back',
            leavesData: Boolean(plan?.coverage.outside.length),
          },
    ),
    skippedApplications: judged.flatMap(({ vmid, name, reason }) => (reason ? { vmid, name, reason } : [])),
  }
}

const namesOf = (applications: readonly Named[]) => ({ names: joinSome(applications.map(({ name }) => name)) })

export function applicationBatchChecks({ applications, skippedApplications }: QueuedApplications): RunCheck[] {
  const rolledBack = applications.filter(({ rollsBack }) => rollsBack)
  const asked = applications.filter(({ rollsBack }) => !rollsBack)
  const partly = applications.filter(({ leavesData }) => leavesData)
  return listChecks(
    applications.length > 0 && inform('applications', say('application.order', namesOf(applications))),
    rolledBack.length > 0 && inform('applications-back', say('application.many-roll-back', namesOf(rolledBack))),
    asked.length > 0 && inform('applications-ask', say('application.many-ask', namesOf(asked))),
    partly.length > 0 && advise('applications-outside', say('application.many-leave', namesOf(partly))),
    skippedApplications.length > 0 &&
      warn('applications-out', say('application.left-out', namesOf(skippedApplications))),
    skippedApplications.map(({ vmid, name, reason }) => ({
      ...reason,
      ...warn(`${vmid}/${name}-${reason.id}`, reason.says),
    })),
  )
}
