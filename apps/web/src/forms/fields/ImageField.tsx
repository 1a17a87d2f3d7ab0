import { imageCatalog, type CloudImage } from '@steward/images'
import type { Choice } from '@steward/runbooks/forms'
import { type ReactNode, useId, useState } from 'react'
import { formatSize } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { Button, StatusLabel } from '../../ui/index.ts'

type Props = {
  label: ReactNode
  error?: string | undefined
  /** Choices in addition to the catalogue. */
  more: readonly Choice[]
  value: string
  onChange: (id: string) => void
}

/** How many of the most popular images are shown at first. */
const shownFirst = 4

/** Cloud images as cards: description, size, user name and known problem. */
export function ImageField({ label, error, more, value, onChange }: Props) {
  const t = useT()
  const name = useId()
  const [all, setAll] = useState(false)
  const isShown = ({ id }: CloudImage, at: number) => all || at < shownFirst || id === value
  const card = { name, value, onChange }
  return (
    <fieldset className="m-0 grid content-start gap-3 border-0 p-0">
      <legend className="sr-only">{label}</legend>
      <div className="grid grid-cols-2 gap-2 max-sm:grid-cols-1">
        {imageCatalog.filter(isShown).map(({ id, name: title, user, download, trouble }) => (
          <Card
            key={id}
            id={id}
            {...card}
            title={title}
            aside={download === null ? null : formatSize(download)}
            lines={[
              translateRunMessage(t, { key: 'image.user', params: { user } }),
              translateRunMessage(t, { key: `image.trouble-${trouble}` }),
            ]}
          />
        ))}
        {more.map(({ value: id, label: title, help }) => (
          <Card
            key={id}
            id={id}
            {...card}
            title={translateRunMessage(t, { key: title })}
            aside={null}
            lines={help === undefined ? [] : [translateRunMessage(t, { key: help })]}
          />
        ))}
      </div>
      {!all && (
        <div>
          <Button onClick={() => setAll(true)}>{t('run:showAll', { count: imageCatalog.length })}</Button>
        </div>
      )}
      {error !== undefined && (
        <StatusLabel mark="critical" tone="critical">
          {error}
        </StatusLabel>
      )}
    </fieldset>
  )
}

type CardProps = Pick<Props, 'value' | 'onChange'> & {
  id: string
  name: string
  title: string
  aside: string | null
  lines: readonly string[]
}

function Card({ id, name, title, aside, lines, value, onChange }: CardProps) {
  return (
    <label className="flex cursor-pointer items-start gap-2.5 rounded-md border border-line bg-sheet px-3 py-2.5 has-checked:border-accent has-checked:inset-ring has-checked:inset-ring-accent has-focus-visible:shadow-focus">
      <input
        type="radio"
        name={name}
        className="mt-0.75 size-4 shrink-0 accent-accent"
        checked={value === id}
        onChange={() => onChange(id)}
      />
      <span className="grid min-w-0 grow gap-0.5">
        <span className="flex items-baseline justify-between gap-2">
          <span className="font-medium">{title}</span>
          {aside !== null && <span className="text-xs whitespace-nowrap text-ink-3">{aside}</span>}
        </span>
        {lines.map((line) => (
          <span key={line} className="text-xs text-ink-2">
            {line}
          </span>
        ))}
      </span>
    </label>
  )
}
