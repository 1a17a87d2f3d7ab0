import { type ConfigValues, sortedNumberedKeys, parseDisks } from '@steward/pve-format'
import { useT } from '../../messages/index.ts'
import { CheckField, IconButton, UntrustedText, StatusLabel } from '../../ui/index.ts'
import type { FieldFrameProps } from './ChoiceField.tsx'

type Props = FieldFrameProps & { config: ConfigValues; value: string; onChange: (value: string) => void }

/** The devices that a VM can boot from. The selected ones come first, in their order. */
export function BootOrderField({ label, error, config, value, onChange }: Props) {
  const t = useT()
  const order = value.split(' ').filter(Boolean)
  const drives = parseDisks(config).filter(({ role }) => role === 'disk' || role === 'cdrom')
  const all = [...drives.map(({ key }) => key), ...sortedNumberedKeys(config, /^(net|usb|hostpci)\d+$/)]
  const change = (next: readonly string[]) => onChange(next.join(' '))
  return (
    <fieldset className="min-w-0">
      <legend className="pb-1 text-sm font-medium">{label}</legend>
      {[...new Set([...order, ...all])].map((device, at) => (
        <div key={device} className="flex items-center justify-between gap-2">
          <CheckField
            label={
              <>
                {device}{' '}
                <span className="text-ink-3">
                  <UntrustedText text={drives.find(({ key }) => key === device)?.volume ?? ''} max={32} />
                </span>
              </>
            }
            checked={at < order.length}
            onChange={({ target }) => change(target.checked ? [...order, device] : order.toSpliced(at, 1))}
          />
          {at > 0 && at < order.length && (
            <IconButton
              size="small"
              icon="up"
              label={t('guestSettings:moveUp', { device })}
              onClick={() => change(order.toSpliced(at, 1).toSpliced(at - 1, 0, device))}
            />
          )}
        </div>
      ))}
      {error && (
        <p role="alert" className="text-sm">
          <StatusLabel mark="critical" tone="critical" wrap>
            {error}
          </StatusLabel>
        </p>
      )}
    </fieldset>
  )
}
