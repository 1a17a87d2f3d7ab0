import type { GuestRow } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { useDeferredValue, useEffect, useMemo } from 'react'
import { pveQuery } from '../../../api/index.ts'
import { guestAuditPermission, PveQueryBoundary, useClusterId } from '../../../cluster/index.ts'
import { describeConfig, findEdit, hasCloudInit, otherKeys } from '../../../guest-config/index.ts'
import { useT } from '../../../messages/index.ts'
import { useUrlSearch } from '../../../routes/index.ts'
import { AfterFirstPaint, Disclosure, UntrustedText } from '../../../ui/index.ts'
import { Addresses } from './Addresses.tsx'
import { CloudInitData } from './CloudInitData.tsx'
import { PendingSection } from './PendingSection.tsx'
import { ProcessSection } from './ProcessSection.tsx'
import { SettingGroup, GroupFrame, loadEditor } from './SettingGroup.tsx'
import { guestPathParams, useGuestConfig, useMayRun, usePendingChanges } from './use-guest.ts'

type Props = { guest: GuestRow; tab: 'hardware' | 'options' }

/** Hardware or Options: groups of rows, of which one at a time is open. */
export function SettingsTab(props: Props) {
  // The editor is a dozen files, whose requests would delay the rows.
  const isPainted = useDeferredValue(true, false)
  useEffect(() => {
    if (isPainted) void loadEditor()
  }, [isPainted])
  return (
    <PveQueryBoundary query={useGuestConfig(props.guest)} right={guestAuditPermission(props.guest.id)}>
      {(config) => <Groups {...props} config={config} />}
    </PveQueryBoundary>
  )
}

function Groups({ guest, tab, config }: Props & { config: ConfigValues }) {
  const t = useT()
  const mayRun = useMayRun()
  const { search, change } = useUrlSearch()
  const groups = useMemo(() => describeConfig({ t, guest, config })[tab], [t, guest, config, tab])
  const edit = findEdit(groups, search.edit)
  const shared = {
    guest,
    config,
    pending: usePendingChanges(guest),
    open: edit && mayRun(edit.runbook) && !edit.opensPlan ? edit : undefined,
    onOpen: (id: string | undefined) => change({ edit: id }),
  }
  return (
    <div>
      {groups.map((group) => (
        <SettingGroup key={group.id} group={group} {...shared}>
          {group.id === 'cloud-init' && hasCloudInit(config) && <CloudInitData guest={guest} />}
          {group.id === 'network' && !guest.template && <Addresses guest={guest} />}
        </SettingGroup>
      ))}
      <AfterFirstPaint>
        <PendingSection guest={guest} />
        {tab === 'options' ? <OtherKeys guest={guest} config={config} /> : <ProcessSection guest={guest} />}
      </AfterFirstPaint>
    </div>
  )
}

function OtherKeys({ guest, config }: { guest: GuestRow; config: ConfigValues }) {
  const t = useT()
  // Only this call has a container's `lxc.*` lines.
  const whole = useQuery({
    ...pveQuery(useClusterId(), 'guestConfig', guestPathParams(guest)),
    enabled: guest.kind === 'lxc',
  })
  const others = otherKeys({ t, guest, config: whole.data?.data ?? config })
  if (others.length === 0) return null
  return (
    <GroupFrame label={t('guest:others')}>
      <div className="py-2.5">
        <Disclosure summary={t('guestSettings:showKeys', { count: others.length })}>
          <ul className="grid gap-1 text-sm wrap-anywhere">
            {others.map(({ key, value }, at) => (
              // An `lxc.*` line may occur several times.
              <li key={`${at} ${key}`}>
                <UntrustedText text={`${key}: ${value}`} max={600} mono />
              </li>
            ))}
          </ul>
        </Disclosure>
      </div>
    </GroupFrame>
  )
}
