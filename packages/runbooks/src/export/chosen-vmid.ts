import type { PlannedStep, PlannedText } from '@steward/contracts'
import * as z from 'zod'
import { allocatedVmid } from '../guest/clone/new-guest.ts'
import { isPlaceholder, isPveAct, type ExportablePlan } from './common.ts'

const WithVmid = z.object({ newid: z.int() })

/** A plan has a placeholder for a new guest's VMID even if the user has chosen it. An export would pick another one. */
export function withChosenVmid({ steps, input }: ExportablePlan): readonly PlannedStep[] {
  const vmid = WithVmid.safeParse(input).data?.newid
  if (vmid === undefined) return steps

  function fill(text: PlannedText): PlannedText {
    if (typeof text === 'string') return text
    const parts = text.map((part) =>
      isPlaceholder(part) && 'output' in part && steps[part.step - 1]?.id === allocatedVmid.of ? String(vmid) : part,
    )
    return parts.every((part) => typeof part === 'string') ? parts.join('') : parts
  }

  return steps.map((step) => {
    const { act } = step
    if (!isPveAct(act)) return step
    const parameters = Object.fromEntries(Object.entries(act.parameters).map(([name, value]) => [name, fill(value)]))
    return { ...step, act: { ...act, path: fill(act.path), parameters, shell: act.shell && fill(act.shell) } }
  })
}
