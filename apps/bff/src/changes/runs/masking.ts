import type { RunReply } from '@steward/contracts'
import { maskGuestSecrets } from '@steward/pve-format'
import { say, type RunRecord } from '@steward/runbooks'
import { hasLostSecret } from '../../data/store/sealed-json.ts'
import { ownerOf, type Viewer } from '../../users/access/actor.ts'
import { maskUrlQueries } from './url-queries.ts'

/** Only a run's owner reads its cloud-init text, environment and arguments, and the queries of its URLs. */
export const mayReadSecrets = ({ user }: Viewer, run: Pick<RunRecord, 'user' | 'actor'>): boolean =>
  user === run.user || user === ownerOf(run)

/** Returns `value` itself if it has none of the run's secrets. */
export const maskSecretsOf = <Value extends object>(record: RunRecord, value: Value): Value =>
  maskUrlQueries(maskGuestSecrets(value, record), record.input)

/** Leaves out a manual step whose command is incomplete: run in a terminal, it would write the mask. */
export function maskRunReply(reply: RunReply, record: RunRecord, viewer: Viewer): RunReply {
  const { manual, ...rest } = mayReadSecrets(viewer, record) ? reply : maskSecretsOf(record, reply)
  if (manual && hasLostSecret(reply.manual))
    return { ...rest, manual: { ...manual, says: say('snippet.lost'), commands: [] } }
  const isComplete = JSON.stringify(manual) === JSON.stringify(reply.manual)
  return { ...rest, ...(manual && isComplete && { manual }) }
}
