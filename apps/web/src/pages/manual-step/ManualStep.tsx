import type { ManualStep as Manual } from '@steward/contracts'
import { reachOf } from '@steward/verdicts'
import { type ComponentProps, Suspense, useState } from 'react'
import { useMayOpenConsole, useSession } from '../../api/index.ts'
import { useCluster, useClusterId, useNodes } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { Button, CodeLine, Loading, Notice, sanitizeInlineName, StatusLabel } from '../../ui/index.ts'
import { CommandToCopy } from './CommandToCopy.tsx'
import { CommandTerminal } from './lazy-terminal.ts'
import { isTypable } from './prompt.ts'

type Props = { manual: Manual; owner: string; onRunning: (isRunning: boolean) => void }

/** What the user has to do for a run: the risk, then each command in the terminal of its node. */
export function ManualStep(props: Props) {
  const t = useT()
  const { run, says, title, risk, change, commands } = props.manual
  return (
    <div className="grid grid-cols-1 gap-3 text-sm">
      {says === null && <p className="text-ink-2 max-sm:hidden">{t('console:byHand')}</p>}
      {says !== null && says.key !== title.key && <p className="text-ink-2">{translateRunMessage(t, says)}</p>}
      {says !== null && change.length > 0 && (
        <ul className="font-mono text-xs wrap-anywhere">
          {change.map(({ what, from, to }) => (
            <li key={what}>{sanitizeInlineName(`${what}: ${from ?? '–'} → ${to ?? '–'}`, 600)}</li>
          ))}
        </ul>
      )}
      {risk && (
        <StatusLabel mark="warn" tone="warn" wrap>
          {translateRunMessage(t, risk)}
        </StatusLabel>
      )}
      <NodeCommands key={JSON.stringify([run, commands])} {...props} />
      {commands
        .filter((command) => command.kind === 'other')
        .map(({ on, lines }) => (
          <div key={on}>
            <p className="text-xs text-ink-3">{on}</p>
            {lines.map((line) => (
              <CodeLine key={line} command={line} />
            ))}
          </div>
        ))}
    </div>
  )
}

/** One command at a time. The user goes on, having read its output. */
function NodeCommands({ manual, owner, onRunning }: Props) {
  const t = useT()
  const [index, setIndex] = useState(0)
  const [isRunning, setRunning] = useState(false)
  const anyNode = useNodeWithQuorum()
  const commands = manual.commands.filter((command) => command.kind === 'node')
  const command = commands[index]
  if (!command) return null
  const onNext = index + 1 < commands.length ? () => setIndex(index + 1) : null
  return (
    <>
      {commands.length > 1 && (
        <div className="flex min-h-6.5 flex-wrap items-center gap-2">
          <p className="me-auto font-medium">{t('console:commandOf', { number: index + 1, total: commands.length })}</p>
          {!isRunning && index > 0 && (
            <Button size="small" onClick={() => setIndex(index - 1)}>
              {t('console:previousCommand')}
            </Button>
          )}
          {!isRunning && onNext && (
            <Button size="small" onClick={onNext}>
              {t('console:skipCommand')}
            </Button>
          )}
        </div>
      )}
      <NodeCommand
        key={index}
        node={command.node ?? anyNode}
        command={command.line}
        owner={owner}
        onNext={onNext}
        onRunning={(runs) => {
          setRunning(runs)
          onRunning(runs)
        }}
      />
    </>
  )
}

/** Keeps its first choice, because another one would close the terminal. */
function useNodeWithQuorum(): string | null {
  const quorum = useCluster().clusterStatus?.quorum
  const online = useNodes().rows.find((row) => reachOf(row).isMember)?.name
  const found = quorum?.state === 'single-node' ? online : quorum?.views.find(({ quorate }) => quorate)?.node
  const [chosen, setChosen] = useState<string | null>(null)
  if (chosen === null && found !== undefined) setChosen(found)
  return chosen
}

type CommandProps = Omit<ComponentProps<typeof CommandTerminal>, 'node'> & { node: string | null; owner: string }

function NodeCommand({ node, owner, ...props }: CommandProps) {
  const t = useT()
  const mayOpen = useMayOpenConsole('shells', useClusterId())
  // Looking at another user's change does not open a root shell.
  const [isOpen, setOpen] = useState(useSession()?.session?.user === owner)
  const toCopy = <CommandToCopy node={node} command={props.command} />
  const without = (reason: string) => (
    <>
      <Notice>{reason}</Notice>
      {toCopy}
    </>
  )
  if (!mayOpen) return without(t('console:noShellRight'))
  if (node === null) return without(t('console:noShellNode'))
  if (!isTypable(props.command)) return without(t('console:notTypable'))
  if (!isOpen)
    return (
      <>
        {toCopy}
        <div>
          <Button wrap onClick={() => setOpen(true)}>
            {t('console:openShell', { name: sanitizeInlineName(node) })}
          </Button>
        </div>
      </>
    )
  return (
    <Suspense fallback={<Loading rows={5} />}>
      <CommandTerminal node={node} {...props} />
    </Suspense>
  )
}
