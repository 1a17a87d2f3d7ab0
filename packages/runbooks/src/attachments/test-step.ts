import type { AttachmentTestResult, TranslatableMessage } from '@steward/contracts'
import { toParams } from '@steward/messages'
import type { RunRecord } from '../engine/record.ts'
import type { AttachmentTestRequest, GuestNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'

/** The result is a parameter of the message, so that it is saved with the run whether the step fails or not. */
function describe(result: AttachmentTestResult, names: { name: string; thing: string }): TranslatableMessage {
  const { verdict, cause, path } = result
  const params = { ...names, path: path ?? names.thing, test: JSON.stringify(result) }
  if (!cause) return say(`attach.test-${verdict === 'failed' ? 'unknown' : verdict}`, params)
  return say('attach.test-failed', {
    ...params,
    cause: cause.id,
    ...toParams('title', cause.title),
    ...toParams('detail', cause.detail),
    ...toParams('remedy', cause.remedy),
  })
}

/** Null for a run without such a test, and until it has a result. */
export function attachmentTestOf({ steps }: Pick<RunRecord, 'steps'>): AttachmentTestResult | null {
  const saved = steps.find(({ id }) => id === 'test')?.problem?.params?.['test']
  return typeof saved === 'string' ? JSON.parse(saved) : null
}

type Test = AttachmentTestRequest & { guest: GuestNow; thing: string; user: string | null; isStarting: boolean }

/** A VM takes a moment to find a new device and load its driver. */
const settleSec = 30

export function testStep({ guest, thing, user, isStarting, ...request }: Test): Step {
  const isDeviceOfVm = guest.kind === 'qemu' && /^(?:usb|hostpci)/.test(request.key ?? '')
  let last: { says: TranslatableMessage; isFinal: boolean } | null = null
  let firstFailureAt: number | null = null
  return {
    id: 'test',
    title: user === null ? say('attach.step-test-service') : say('attach.step-test', { user }),
    act: null,
    waitSec: isStarting && guest.kind === 'qemu' ? 600 : 90,
    async verify(pve) {
      const result = await pve.guest.testAttachment(guest, request)
      const hasFailed = result.verdict === 'failed'
      if (hasFailed) firstFailureAt ??= pve.now()
      const isFinal = hasFailed && (!isDeviceOfVm || pve.now() - (firstFailureAt ?? 0) >= settleSec)
      last = { says: describe(result, { name: guest.name, thing }), isFinal }
      return hasFailed || result.verdict === 'unknown' ? last.says : null
    },
    abortReason: async () => (last?.isFinal ? last.says : null),
    remark: async () => last?.says ?? null,
    undo: 'nothing-to-undo',
  }
}
