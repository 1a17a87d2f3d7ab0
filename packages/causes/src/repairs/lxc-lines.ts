import type { Context } from '../context.ts'
import type { RepairLabel } from '../text.ts'
import { plan, type RepairBuilder, withValues } from './builders.ts'
import { isStart, prepareAndStart } from './start.ts'

type Line = { target: string; line: string }

const lxcLinesOf = ({ guest }: Context): Line[] =>
  Object.entries(guest?.config ?? {})
    .filter(([key]) => key.startsWith('lxc.') && key !== 'lxc.idmap')
    .flatMap(([target, lines]) => lines.split('\n').map((line) => ({ target, line })))

/** The log only selects a line of the configuration. */
const editLineAndStart = (
  label: RepairLabel,
  action: 'make-mount-optional' | 'disable-lxc-line',
  isMeant: (line: Line, values: Context['values']) => boolean,
): RepairBuilder =>
  plan(label, 'guest-repair-start', (context) => {
    const found = lxcLinesOf(context).find((line) => /^[ -~]*$/.test(line.line) && isMeant(line, context.values))
    return found && isStart(context) ? { vmid: context.vmid, prepare: { action, ...found } } : null
  })

export const makeMountOptionalAndStart = editLineAndStart(
  'make-mount-optional-and-start',
  'make-mount-optional',
  ({ target, line }, { path }) => target === 'lxc.mount.entry' && line.split(' ')[0]?.replaceAll('\\040', ' ') === path,
)

export const disableLineAndStart = editLineAndStart(
  'disable-line-and-start',
  'disable-lxc-line',
  ({ target, line }, values) => values['key'] === target || values['line'] === `${target} = ${line}`,
)

/** Only for ranges that root may not use: overlapping ones have to be edited. */
export const allowIdRangesAndStart = withValues(
  ({ guest, values }) => ({ key: values['refusal'] && guest?.config['lxc.idmap'] && 'lxc.idmap' }),
  prepareAndStart('allow-ids-and-start', 'allow-id-ranges', 'key'),
)
