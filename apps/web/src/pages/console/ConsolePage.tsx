import { serialPorts } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { getRouteApi, Link } from '@tanstack/react-router'
import { lazy, Suspense, useCallback } from 'react'
import { api, pveQuery } from '../../api/index.ts'
import { useGuests } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths, useUrlSearch } from '../../routes/index.ts'
import { Crumbs, Icon, sanitizeInlineName, Loading, PageHead, UntrustedText, Segmented } from '../../ui/index.ts'
import { containerConsoleViews, type ConsoleView, type ConsoleViews, consoleViewsOfVm } from './views.ts'

// Loaded lazily: each console needs a large library, and most visits use only one.
const ScreenConsole = lazy(async () => ({ default: (await import('./ScreenConsole.tsx')).ScreenConsole }))
const TextConsole = lazy(async () => ({ default: (await import('./TextConsole.tsx')).TextConsole }))

const ofGuest = getRouteApi('/inside/c/$cluster/guests/$vmid/console')
const ofNode = getRouteApi('/inside/c/$cluster/nodes/$node/shell')

export function GuestConsolePage() {
  const t = useT()
  const { cluster, vmid } = ofGuest.useParams()
  const guests = useGuests()
  const guest = guests.rows.find(({ id }) => id === vmid)
  const isVm = guest?.kind === 'qemu'
  const config = useQuery({
    ...pveQuery(cluster, 'guestConfig', { node: guest?.node ?? '', kind: 'qemu', vmid: Number(vmid) }),
    enabled: isVm,
    retry: false,
    // A migration must not close the console while the new node is asked.
    placeholderData: (previous) => previous,
  })
  // A user who may not read the configuration still gets the screen.
  const isKnown = guest ? !isVm || config.data !== undefined || config.isFetched : !guests.isLoading
  const name = guest?.name ?? vmid
  return (
    <>
      <Crumbs label={t('guest:title')}>
        <Link {...paths.guests(cluster)}>{t('guests:title')}</Link>
        <Icon name="right" size={12} />
        <Link {...paths.guest(cluster, vmid)}>
          <UntrustedText text={name} max={63} />
        </Link>
      </Crumbs>
      <Consoles
        title={t('console:of', { name: sanitizeInlineName(name, 63) })}
        cluster={cluster}
        vmid={Number(vmid)}
        views={isKnown ? (isVm ? consoleViewsOfVm(config.data?.data ?? {}) : containerConsoleViews) : null}
        isOn={guest?.state === 'running'}
        isStopped={guest?.state === 'stopped'}
      />
    </>
  )
}

export function NodeShellPage() {
  const t = useT()
  const { cluster, node } = ofNode.useParams()
  const title = t('console:shellOf', { name: sanitizeInlineName(node, 63) })
  return (
    <>
      <Crumbs label={t('node:title')}>
        <Link {...paths.nodes(cluster)}>{t('nodes:title')}</Link>
        <Icon name="right" size={12} />
        <Link {...paths.node(cluster, node)}>
          <UntrustedText text={node} max={63} />
        </Link>
      </Crumbs>
      <Consoles title={title} cluster={cluster} node={node} views={containerConsoleViews} isOn isStopped={false} />
    </>
  )
}

type Props = {
  title: string
  cluster: string
  vmid?: number
  node?: string
  views: ConsoleViews | null
  isOn: boolean
  isStopped: boolean
}

function Consoles({ title, cluster, vmid, node, views, isOn, isStopped }: Props) {
  const t = useT()
  const { search, change } = useUrlSearch()
  const view = views?.find((candidate) => candidate === search.view) ?? views?.[0]
  const serial = serialPorts.find((port) => port === view)
  const mode = view === 'screen' ? 'screen' : 'text'
  const open = useCallback(
    () => api.openConsole({ params: { cluster }, body: { vmid, node, mode, serial } }),
    [cluster, vmid, node, mode, serial],
  )
  const labelOf = (candidate: ConsoleView) =>
    candidate === 'text' || candidate === 'screen'
      ? t(`console:view-${candidate}`)
      : t('console:view-serial', { number: candidate.slice(-1) })
  const options = (views ?? []).map((value) => ({ value, label: labelOf(value) }))
  const key = `${cluster}/${vmid ?? node}/${view}`
  return (
    <>
      <PageHead
        title={title}
        keepsAside={options.length < 3}
        aside={
          view &&
          options.length > 1 && (
            <Segmented
              label={t('console:view')}
              value={view}
              options={options}
              onChange={(next) => change({ view: next })}
            />
          )
        }
      />
      <Suspense fallback={<Loading />}>
        {view === undefined ? (
          <Loading />
        ) : view === 'screen' ? (
          <ScreenConsole key={key} cluster={cluster} open={open} isOn={isOn} />
        ) : (
          <TextConsole
            key={key}
            cluster={cluster}
            open={open}
            isOn={isOn}
            isStopped={isStopped}
            isSerial={serial !== undefined}
          />
        )}
      </Suspense>
    </>
  )
}
