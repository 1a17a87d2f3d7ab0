import { bootScreens, type GuestRow } from '@steward/contracts'
import { Suspense, useCallback } from 'react'
import { api } from '../../../api/index.ts'
import { useClusterId } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { Button, sanitizeInlineName, Section } from '../../../ui/index.ts'
import { LazyScreenView } from '../../console/index.ts'
import type { DiagnosisSource } from './use-diagnosis.ts'

/** Steward does not read the screen. The user may say what it shows, which confirms or replaces the cause. */
export function BootScreenSection({
  guest,
  source: { screen, setScreen, diagnosis },
}: {
  guest: GuestRow
  source: DiagnosisSource
}) {
  const t = useT()
  const cluster = useClusterId()
  const { vmid } = guest
  const open = useCallback(
    () => api.openConsole({ params: { cluster }, body: { vmid, mode: 'screen' } }),
    [cluster, vmid],
  )
  return (
    <div className="-mb-5 grid gap-x-10 lg:grid-cols-[minmax(0,2fr)_minmax(0,1fr)]">
      <Section bare label={t('diagnose:screenOf', { name: sanitizeInlineName(guest.name ?? guest.id, 63) })}>
        <div className="aspect-[10/7] min-h-60 w-full">
          <Suspense>
            <LazyScreenView cluster={cluster} open={open} isOn={guest.state === 'running'} retryKey={diagnosis?.id} />
          </Suspense>
        </div>
      </Section>
      <Section bare label={t('diagnose:whatIsShown')}>
        <div className="flex flex-wrap gap-2">
          {bootScreens.map((name) => (
            <Button
              key={name}
              aria-pressed={name === screen}
              {...(name === screen && { icon: 'check' })}
              onClick={() => setScreen(name === screen ? undefined : name)}
            >
              {t(`diagnose:screen-${name}`)}
            </Button>
          ))}
        </div>
      </Section>
    </div>
  )
}
