import type { AttachmentTestResult } from '@steward/contracts'
import { attachmentsOf } from '@steward/verdicts/attachments'
import { isExplanation, withoutConsequences, type Checks } from '../result.ts'
import { localize } from '../text.ts'
import { hardwareOf } from './device.ts'
import { checkOwnMount } from './directory.ts'
import type { AttachmentFacts } from './facts.ts'
import { checkAttachment } from './index.ts'

/** A setting of the guest, or else a share that it mounts itself. */
export type TestTarget = { key?: string | undefined; path?: string | undefined }

const attachmentAt = ({ key }: TestTarget, { guest, pending }: AttachmentFacts) =>
  attachmentsOf({ ...guest.config, ...pending }).find((attachment) => attachment.key === key)

/** Where the guest's system has it; undefined if it has not. */
export function pathInsideOf(target: TestTarget, facts: AttachmentFacts): string | undefined {
  const attachment = attachmentAt(target, facts)
  if (!attachment) return target.path
  if (attachment.kind === 'virtiofs')
    return facts.inside?.mounts.findLast(({ source }) => source === attachment.source)?.path
  return attachment.path ?? hardwareOf(attachment, facts)?.files[0]
}

function checksOf(target: TestTarget, facts: AttachmentFacts): Checks {
  const attachment = attachmentAt(target, facts)
  if (attachment) return checkAttachment(attachment, facts)
  const { mounts = [], fstab = [] } = facts.inside ?? {}
  const share = [...fstab, ...mounts].findLast(({ path, type }) => path === target.path && type !== 'autofs')
  return share ? withoutConsequences(checkOwnMount(share, facts)) : []
}

function verdictOf(checks: Checks, isTried: boolean): AttachmentTestResult['verdict'] {
  const { read, write, open, inside } = Object.fromEntries(checks.map(([id, { state }]) => [id, state]))
  if (open === 'not-in-use' && inside === 'ok') return 'has-driver'
  if (open !== 'ok' && !(read === 'ok' && (write === 'ok' || write === 'not-in-use'))) return 'unknown'
  return !isTried ? 'allowed' : open === 'ok' ? 'opens' : write === 'ok' ? 'writes' : 'reads'
}

/** Judges one attachment with the same checks as a diagnosis. */
export function judgeAttachmentTest(target: TestTarget, facts: AttachmentFacts): AttachmentTestResult {
  const checks = checksOf(target, facts)
  const isTried = Boolean(facts.inside?.test)
  // Without a real attempt, a refused write is only an aside of a diagnosis. Here it is what was asked.
  const fault = checks
    .flatMap(([id, { state, causes }]) => causes.map((found) => ({ id, state, found })))
    .find(({ id, state, found }) => isExplanation(found) || (id === 'write' && state === 'failed'))
  return {
    verdict: fault ? 'failed' : verdictOf(checks, isTried),
    path: pathInsideOf(target, facts) ?? null,
    cause: fault
      ? { id: fault.found.id, title: fault.found.title, detail: fault.found.detail, remedy: fault.found.remedy }
      : null,
    checks: checks.map(([id, { state, result, note = null }]) => ({
      id,
      label: localize(`check.${id}`),
      state: state === 'failed' && id !== fault?.id ? 'affected' : state,
      result,
      note,
    })),
  }
}
