import type { ReactNode } from 'react'
import { type StatusIconName, StatusLabel } from '../../ui/index.ts'

type Props = { mark: StatusIconName; tone?: 'warn' | 'unknown'; children: ReactNode }

/** A sentence with its mark, which may take several lines. */
export const Remark = ({ mark, tone, children }: Props) => (
  <p className="text-sm">
    <StatusLabel mark={mark} {...(tone && { tone })} wrap>
      {children}
    </StatusLabel>
  </p>
)
