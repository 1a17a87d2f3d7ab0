import { containerAccessKinds, type ContainerAccess, type SshSetupPlan } from '@steward/contracts'
import { useRouter } from '@tanstack/react-router'
import { type ReactNode, useState } from 'react'
import { formatNameList, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths, previousPage } from '../../routes/index.ts'
import { Button, ButtonLink, CheckField, Disclosure, PageHead, StatusLabel } from '../../ui/index.ts'
import { headlineOf } from './headline.ts'
import { SetupNodes } from './SetupNodes.tsx'
import { SetupTerminal } from './SetupTerminal.tsx'
import type { SshSetupState } from './use-ssh-setup.ts'

/** `needs`: the access inside containers that the user has come for. */
type Props = { setup: SshSetupState; needs: string | undefined; commandList: ReactNode }

/** Sets up, updates or removes SSH access on all nodes with one command. */
export function SshSetup({ setup, needs, commandList }: Props) {
  const t = useT()
  const { plan, phase, results } = setup
  if (!plan || plan.nodes.length === 0)
    return (
      <>
        <PageHead title={t('channel:title')} lead={t(plan ? 'channel:noNodesWhy' : 'channel:lead-install')} />
        <SetupTerminal setup={setup} label="" />
      </>
    )
  const { kind, nodes } = headlineOf(plan, results)
  const params = { count: nodes.length, names: formatNameList(t, nodes), total: plan.nodes.length }
  const isIdle = phase === 'ended' || (phase === 'ready' && plan.terminal === null)
  const isInstalled = plan.nodes.some(({ state }) => state !== 'off')
  const missing = containerAccessKinds.find(
    (access) =>
      kind === 'works' && access === needs && plan.nodes.every((entry) => !entry.containerAccess?.includes(access)),
  )
  const mayChoose = phase === 'ready' || phase === 'ended'
  return (
    <>
      <PageHead
        title={missing ? t(`channel:off-${missing}`) : t(`channel:head-${kind}`, params)}
        lead={<span role="status">{t(missing ? 'channel:tickBox' : `channel:lead-${kind}`)}</span>}
        aside={isIdle && kind !== 'failed' && !missing && <WayBack />}
      />
      <div className="grid grid-cols-1 items-start gap-x-12 gap-y-6 border-t-2 border-ink pt-5 pb-8 lg:grid-cols-[minmax(0,1fr)_20rem]">
        <div className="grid grid-cols-1 gap-3 text-sm">
          {(kind === 'install' || kind === 'remove') && (
            <StatusLabel mark="warn" tone="warn" wrap>
              {t(`channel:risk-${kind}`)}
            </StatusLabel>
          )}
          {plan.action === 'install' && !isIdle && plan.adds.length > 0 && (
            <StatusLabel mark="warn" tone="warn" wrap>
              {t('channel:adds', {
                names: plan.adds.map((name) => t(`channel:adds-${name}`)).join(t('channel:separator')),
              })}
            </StatusLabel>
          )}
          {plan.action === 'install' && (
            <div>
              <Disclosure summary={t('channel:showList')}>{commandList}</Disclosure>
              {containerAccessKinds.map((access) => (
                <ContainerSwitch key={access} kind={access} plan={plan} setup={setup} isNeeded={needs === access} />
              ))}
            </div>
          )}
          <SetupTerminal setup={setup} label={t('channel:runOn', params)} />
          {mayChoose && (
            <div className="flex flex-wrap gap-2 empty:hidden">
              {isIdle && (
                <Button size="small" onClick={() => setup.change({ action: 'install' })}>
                  {t('channel:installAgain')}
                </Button>
              )}
              {isInstalled && kind !== 'remove' && (
                <Button size="small" onClick={() => setup.change({ action: 'remove' })}>
                  {t('channel:removeAll')}
                </Button>
              )}
              {!isIdle && Object.keys(setup.request).length > 0 && (
                <Button size="small" onClick={() => setup.change({})}>
                  {t('cancel')}
                </Button>
              )}
            </div>
          )}
        </div>
        <SetupNodes setup={setup} />
      </div>
    </>
  )
}

type SwitchProps = { kind: ContainerAccess; plan: SshSetupPlan; setup: SshSetupState; isNeeded: boolean }

/** Shows what the nodes have. Only a box that the user has changed becomes an option of the command. */
function ContainerSwitch({ kind, plan, setup: { request, phase, change }, isNeeded }: SwitchProps) {
  const t = useT()
  const online = plan.nodes.filter(({ isOffline }) => !isOffline)
  const isOnEverywhere = online.length > 0 && online.every(({ containerAccess }) => containerAccess?.includes(kind))
  const pending = phase === 'ended' ? {} : request
  const isOn = pending.containerAccess?.[kind] ?? isOnEverywhere
  const isMixed =
    !isOn &&
    pending.containerAccess?.[kind] === undefined &&
    online.some(({ containerAccess }) => containerAccess?.includes(kind))
  return (
    <CheckField
      label={
        <>
          {t(`channel:allow-${kind}`)}
          {isNeeded && !isOn && <span className="block font-medium text-notice">{t('channel:needed')}</span>}
        </>
      }
      checked={isOn}
      ref={(box) => {
        if (box) box.indeterminate = isMixed
      }}
      disabled={phase === 'running' || phase === 'testing'}
      onChange={() => change({ ...pending, containerAccess: { ...pending.containerAccess, [kind]: !isOn } })}
    />
  )
}

function WayBack() {
  const t = useT()
  const router = useRouter()
  const cluster = useClusterId()
  const [page] = useState(previousPage)
  if (!page) return <ButtonLink {...paths.overview(cluster)}>{t('channel:toOverview')}</ButtonLink>
  return (
    <Button variant="primary" wrap onClick={() => void router.navigate({ href: page.href })}>
      {t('channel:backTo', { title: page.title })}
    </Button>
  )
}
