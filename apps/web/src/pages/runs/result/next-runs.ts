import { textPropertiesOf, type RunReply, uncheckedRequest } from '@steward/contracts'
import { paths } from '../../../routes/index.ts'
import { toPlanSearch, useOfferedRunbooks } from '../../../runs/index.ts'

export type NextRun = RunReply['next'][number]

/** The suggested runs that this user may start. The remainder has its own button. */
export function useNextRuns({ next, result }: RunReply): NextRun[] {
  const offered = useOfferedRunbooks()
  const remainder = JSON.stringify(result.remainder)
  return next.filter(({ runbook, input }) => offered.has(runbook) && JSON.stringify({ runbook, input }) !== remainder)
}

export const linkToNextRun = (cluster: string, { runbook, input, ask = false }: NextRun) =>
  ask
    ? paths.askRun(cluster, { runbook, ...givenIn(input) })
    : paths.planRun(cluster, toPlanSearch(uncheckedRequest({ runbook, input })))

/** The form starts with the values of the offer. */
function givenIn(input: unknown): { vmid?: string; given?: Record<string, string> } {
  const { vmid, ...given } = textPropertiesOf(input)
  return { ...(vmid !== undefined && { vmid }), ...(Object.keys(given).length > 0 && { given }) }
}
