import type { RunReply, RunRow } from '@steward/contracts'
import { maskGuestSecrets } from '@steward/pve-format'
import { say, type RunRecord } from '@steward/runbooks'
import { hasLostSecret } from '../../data/store/sealed-json.ts'
import { ownerOf, type Viewer } from '../../users/access/actor.ts'
import { maskUrlQueries } from './url-queries.ts'

/** Only a run's owner reads its cloud-init text, environment and arguments, and the queries of its URLs. */
export const maskRunRow = <Row extends RunRow>(row: Row, record: RunRecord, { user }: Viewer): Row =>
  user === record.user || user === ownerOf(record) ? row : maskUrlQueries(maskGuestSecrets(row, record), record.input)

/** Leaves out a manual step whose command is incomplete: run in a terminal, it would write the mask. */
export function maskRunReply(reply: RunReply, record: RunRecord, viewer: Viewer): RunReply {
  const { manual, ...rest } = maskRunRow(reply, record, viewer)
  if (manual && hasLostSecret(reply.manual))
    return { ...rest, manual: { ...manual, says: say('snippet.lost'), commands: [] } }
  const isComplete = JSON.stringify(manual) === JSON.stringify(reply.manual)
  return { ...rest, ...(manual && isComplete && { manual }) }
}
