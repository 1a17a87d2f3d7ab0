import { type Repair, uncheckedRequest } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useClusterId } from '../cluster/index.ts'
import { useLocale } from '../messages/index.ts'
import { confirmRun } from '../runs/index.ts'
import { Button, ButtonLink, sanitizeInlineName } from '../ui/index.ts'
import { repairLinkOf } from './repair-link.ts'
import { useUsableRepairs } from './use-repairs.ts'

type Props = {
  repair: Repair
  /** The name of what is repaired. */
  name: string
  /** `link`: in a narrow column. */
  variant: 'plain' | 'primary' | 'link'
}

/** Opens a plan, a form or a page, and never changes anything by itself. */
export function RepairButton({ repair, name, variant }: Props) {
  const { locale } = useLocale()
  const cluster = useClusterId()
  const label = repair.label[locale]
  if (repair.kind !== 'plan')
    return variant === 'link' ? (
      <Link {...repairLinkOf(repair, cluster)} className="tap link-action">
        {label}
      </Link>
    ) : (
      <ButtonLink {...repairLinkOf(repair, cluster)} variant={variant} wrap>
        {label}
      </ButtonLink>
    )
  const isNamed = repair.label.en.endsWith(` ${name}`)
  const title = isNamed ? label : `${label} ${sanitizeInlineName(name, 63)}`.trim()
  const props = { 'aria-label': title, onClick: () => confirmRun(cluster, uncheckedRequest(repair), title) }
  return variant === 'link' ? (
    <button type="button" className="tap link-action text-start" {...props}>
      {label}
    </button>
  ) : (
    <Button variant={variant} wrap {...props}>
      {label}
    </Button>
  )
}

/** `variant` is that of the first button. */
export function RepairButtons({ repairs, variant, ...props }: Omit<Props, 'repair'> & { repairs: readonly Repair[] }) {
  return (
    <div className="flex flex-wrap items-center gap-2 empty:hidden">
      {useUsableRepairs(repairs).map((repair, at) => (
        <RepairButton key={JSON.stringify(repair)} repair={repair} {...props} variant={at === 0 ? variant : 'plain'} />
      ))}
    </div>
  )
}
