import type { PlannedAction } from '@steward/contracts'
import { useT } from '../messages/index.ts'
import { CallLine, CodeBlock, CodeLine, Disclosure } from '../ui/index.ts'
import { stepNodeOf } from './run-states.ts'
import { translateRunMessage, formatPlannedText } from './run-strings.ts'

/** A whole script would push the other steps off the screen. */
const isLong = (text: string): boolean => text.length > 4000

/** The exact call of a step, and the same as a shell command. */
export function StepCall({ act }: { act: PlannedAction }) {
  const t = useT()
  // A read-only step has no call to show; its title says what is read.
  if (act.kind === 'look') return null
  const node = stepNodeOf({ act })
  if (act.kind === 'shell')
    return (
      <>
        <p className="text-ink-2">{t(act.by === 'ssh' ? 'run:shellBySsh' : 'run:shellOn', { node: act.node })}</p>
        <CodeLine command={act.command} />
      </>
    )
  if (act.kind === 'person')
    return (
      <>
        <p className="text-ink-2">{translateRunMessage(t, act.says)}</p>
        {act.commands.map(({ on, lines }) => (
          <div key={`${on} ${lines[0]}`}>
            <p className="mt-2 text-xs text-ink-3">{on}</p>
            {lines.map((line) => (
              <CodeLine key={line} command={line} />
            ))}
          </div>
        ))}
      </>
    )
  const parameters = Object.entries(act.parameters).map(([name, value]) => ({
    name,
    text: formatPlannedText(t, value),
  }))
  return (
    <>
      {act.at !== null && <p className="text-ink-2">{t('run:sentTo', { place: Object.values(act.at).join() })}</p>}
      <CallLine
        method={act.method}
        path={formatPlannedText(t, act.path)}
        parameters={parameters.flatMap(({ name, text }) =>
          isLong(text) ? [] : (act.lists?.includes(name) ? text.split('\n') : [text]).map((item) => `${name}=${item}`),
        )}
      />
      {parameters.map(
        ({ name, text }) =>
          isLong(text) && (
            <Disclosure key={name} summary={name}>
              <CodeBlock label={name} text={text} />
            </Disclosure>
          ),
      )}
      {act.shell !== null && (
        <>
          <p className="mt-2 text-xs text-ink-3">
            {node === null ? t('run:sameShellNode') : t('run:sameShell', { node })}
          </p>
          <CodeLine command={formatPlannedText(t, act.shell)} />
        </>
      )}
      {act.asRoot && <p className="mt-2 text-ink-2">{t('run:asRoot')}</p>}
    </>
  )
}
