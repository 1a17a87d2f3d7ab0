import type { ChannelNode } from '@steward/contracts'
import { type ReactNode, useRef } from 'react'
import { api } from '../../../api/index.ts'
import { FormError } from '../../../cluster/index.ts'
import { formatDateTime } from '../../../format/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import {
  Button,
  CodeBlock,
  CodeLine,
  Disclosure,
  Notice,
  UntrustedText,
  Section,
  StatusLabel,
  Step as StepItem,
  Steps,
} from '../../../ui/index.ts'
import { AddressStep } from './AddressStep.tsx'
import {
  currentSteps,
  sshStateIcons,
  sshDisplayStateOf,
  parseSshProblem,
  type SshSetupStep,
  sshSetupSteps,
} from './display-state.ts'
import { KeyStep } from './KeyStep.tsx'
import { ProbeList } from './ProbeList.tsx'
import type { StepProps } from './step-props.ts'
import { useSshAccessMutation } from './use-ssh-access-mutation.ts'

const stepComponents: Record<SshSetupStep, (props: StepProps) => ReactNode> = {
  address: AddressStep,
  key: KeyStep,
  install: InstallStep,
  prove: ProveStep,
}

/** One node: its state, the four steps of the setup, and the removal. */
export function NodeSshAccess({ cluster, node, commands }: Omit<StepProps, 'isNow' | 'onDone'>) {
  const t = useT()
  const verdict = useRef<HTMLHeadingElement>(null)
  const variant = sshDisplayStateOf(node)
  const now = currentSteps(node)
  const shown = { cluster, node, commands, onDone: () => verdict.current?.focus() }
  const isPast = (step: SshSetupStep) => sshSetupSteps.indexOf(step) < sshSetupSteps.indexOf(now[0] ?? 'prove')
  return (
    <Section
      heavy
      label={<UntrustedText text={node.node} max={63} />}
      small={<StatusLabel {...sshStateIcons[variant]}>{t(`channel:state-${variant}`)}</StatusLabel>}
    >
      <div className="grid content-start gap-4">
        <div>
          <h3
            className="max-w-[56ch] text-xl leading-snug font-medium tracking-snug text-balance zh:max-w-[34em]"
            tabIndex={-1}
            ref={verdict}
          >
            {t(`channel:say-${variant}`)}
          </h3>
          <Proven at={node.provenAt} />
          {(variant === 'host-key-changed' || variant === 'not-proven') && (
            <p className="text-sm text-ink-2">{t('channel:noneSent')}</p>
          )}
        </div>
        <LastTry node={node} />
        <Steps label={t('channel:steps', { node: node.node })}>
          {sshSetupSteps.map((step, index) => {
            const StepComponent = stepComponents[step]
            const isNow = now.includes(step)
            const isDone = now.length === 0 || isPast(step)
            return (
              <StepItem
                key={step}
                number={index + 1}
                variant={isNow ? 'now' : isDone ? 'done' : 'wait'}
                as="h4"
                title={t(`channel:step-${step}`)}
              >
                {(isNow || isDone) && (
                  <div className="grid content-start gap-2 pt-1">
                    <StepComponent {...shown} isNow={isNow} />
                  </div>
                )}
              </StepItem>
            )
          })}
        </Steps>
        <RemoveSection {...shown} />
      </div>
    </Section>
  )
}

function Proven({ at }: { at: number | null }) {
  const { t, locale } = useLocale()
  if (at === null) return null
  return <p className="text-sm text-ink-2">{t('channel:provenAt', { time: formatDateTime(at, locale) })}</p>
}

/** Why the last attempt failed, with the node's own message and what to check. */
function LastTry({ node }: { node: ChannelNode }) {
  const t = useT()
  const problem = parseSshProblem(node)
  if (!problem) return null
  return (
    <Notice tone="warn">
      <p>
        <StatusLabel mark="warn" wrap>
          {t(node.provenAt === null ? 'channel:lastTry' : 'channel:tryAfterProof', {
            why: t(`channel:problem-${problem.kind ?? 'other'}`),
          })}
        </StatusLabel>
      </p>
      <p>
        <UntrustedText text={problem.message} max={300} mono />
      </p>
      {problem.kind === 'key-refused' && <p>{t('channel:keyCheck')}</p>}
      {problem.kind !== 'key-refused' && problem.kind !== 'refused-address' && <p>{t('channel:awayCheck')}</p>}
    </Notice>
  )
}

/** Commands that the user runs on the node. Steward only shows them. */
function InstallStep({ node, commands, isNow }: StepProps) {
  const t = useT()
  const pasted = <CodeBlock label={t('channel:install')} text={commands.install} />
  return (
    <>
      {isNow ? (
        <p className="text-sm text-ink-2">{t('channel:installWhy')}</p>
      ) : (
        <p className="text-sm">
          <StatusLabel mark="ok">{t('channel:installDone')}</StatusLabel>
        </p>
      )}
      <Disclosure key={node.state} summary={t('channel:install')} open={isNow}>
        {commands.installLine === null ? (
          <>
            <p className="text-sm text-ink-2">{t('channel:installLocal')}</p>
            {pasted}
          </>
        ) : (
          <>
            <CodeLine command={commands.installLine} />
            <p className="text-sm text-ink-2">{t('channel:installLineWhy')}</p>
            <Disclosure summary={t('channel:installPaste')}>{pasted}</Disclosure>
          </>
        )}
      </Disclosure>
      <Disclosure summary={t('channel:guestUpdates')}>
        <p className="text-sm text-ink-2">{t('channel:guestUpdatesWhy')}</p>
        <CodeLine command={commands.guestUpdates.enable} />
        <p className="text-sm text-ink-2">{t('channel:guestUpdatesOff')}</p>
        <CodeLine command={commands.guestUpdates.disable} />
      </Disclosure>
    </>
  )
}

function ProveStep({ cluster, node, isNow, onDone }: StepProps) {
  const t = useT()
  const act = useSshAccessMutation(cluster, onDone)
  const isFirst = node.state === 'unproven'
  return (
    <>
      {isNow && <p className="text-sm text-ink-2">{t('channel:proveWhy')}</p>}
      {/* Results of an outdated script do not apply to the new one. */}
      {node.state !== 'outdated' && <ProbeList probes={node.probes} />}
      <FormError error={act.error} />
      <div className="flex flex-wrap items-center gap-2">
        <Button
          variant={isNow ? 'primary' : 'plain'}
          busy={act.busy}
          onClick={() => act.run(() => api.proveChannel({ params: { cluster, node: node.node } }))}
        >
          {t(act.busy ? 'channel:proving' : isFirst ? 'channel:prove' : 'channel:proveAgain')}
        </Button>
      </div>
    </>
  )
}

/**
 * Removes SSH access: the commands to run on the node, and then Steward's own entry. The commands stay visible after
 * the entry is gone.
 */
function RemoveSection({ cluster, node, commands, onDone }: Omit<StepProps, 'isNow'>) {
  const t = useT()
  const act = useSshAccessMutation(cluster, onDone)
  const isOff = node.state === 'off'
  return (
    <Disclosure summary={t('channel:remove')}>
      <p className="text-sm text-ink-2">{t(isOff ? 'channel:removeOffWhy' : 'channel:removeWhy')}</p>
      <CodeBlock label={t('channel:removeCommands')} text={commands.remove} />
      <FormError error={act.error} />
      {!isOff && (
        <div className="flex flex-wrap items-center gap-2">
          <Button
            variant="danger"
            busy={act.busy}
            onClick={() => act.run(() => api.removeChannel({ params: { cluster, node: node.node } }))}
          >
            {t('channel:removeGo', { node: node.node })}
          </Button>
        </div>
      )}
    </Disclosure>
  )
}
