import type { Context } from '../context.ts'
import type { Translations } from '../text.ts'
import { plan, type RepairBuilder, withValues } from './builders.ts'
import { isStart, prepareAndStart } from './start.ts'

type Line = { target: string; line: string }

const lxcLinesOf = ({ guest }: Context): Line[] =>
  Object.entries(guest?.config ?? {})
    .filter(([key]) => key.startsWith('lxc.') && key !== 'lxc.idmap')
    .flatMap(([target, lines]) => lines.split('\n').map((line) => ({ target, line })))

/** The log only selects a line of the configuration. */
const editLineAndStart = (
  label: Translations,
  action: 'make-mount-optional' | 'disable-lxc-line',
  isMeant: (line: Line, values: Context['values']) => boolean,
): RepairBuilder =>
  plan(label, 'guest-repair-start', (context) => {
    const found = lxcLinesOf(context).find((line) => /^[ -~]*$/.test(line.line) && isMeant(line, context.values))
    return found && isStart(context) ? { vmid: context.vmid, prepare: { action, ...found } } : null
  })

export const makeMountOptionalAndStart = editLineAndStart(
  ['Make mount optional and start', '将挂载设为可选并启动'],
  'make-mount-optional',
  ({ target, line }, { path }) => target === 'lxc.mount.entry' && line.split(' ')[0]?.replaceAll('\\040', ' ') === path,
)

export const disableLineAndStart = editLineAndStart(
  ['Disable the line and start', '停用该行并启动'],
  'disable-lxc-line',
  ({ target, line }, values) => values['key'] === target || values['line'] === `${target} = ${line}`,
)

/** Only for ranges that root may not use: overlapping ones have to be edited. */
export const allowIdRangesAndStart = withValues(
  ({ guest, values }) => ({ key: values['refusal'] && guest?.config['lxc.idmap'] && 'lxc.idmap' }),
  prepareAndStart(['Allow the IDs and start', '允许这些 ID 并启动'], 'allow-id-ranges', 'key'),
)
