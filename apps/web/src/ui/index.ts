export { Badge, Tag } from './Badge.tsx'
export { Button, buttonClass, ButtonLink, IconButton } from './Button.tsx'
export { cleanText, sanitizeInlineName, truncateAtWord } from './clean-text.ts'
export { copyText, execCopyCommand } from './clipboard.ts'
export { AddressLine, CallLine, CodeBlock, CodeLine, CodeLines, CopyButton } from './CodeLine.tsx'
export { HeadlineClauses, Crumbs } from './page/Crumbs.tsx'
export { cx } from './cx.ts'
export { type Column, DataTable } from './table/DataTable.tsx'
export { RowCheckbox } from './table/RowCheckbox.tsx'
export { Dialog, Sheet } from './Dialog.tsx'
export { Disclosure } from './Disclosure.tsx'
export { Entries, Entry } from './Entries.tsx'
export { PveErrorNotice } from './page/PveErrorNotice.tsx'
export {
  TextAreaField,
  CheckField,
  innerInputClass,
  inputBoxClass,
  RadioField,
  SelectField,
  SwitchField,
  TextField,
} from './Field.tsx'
export {
  FilterBar,
  FilterSelect,
  SearchBox,
  searchFrameClass,
  searchInputClass,
  StateCountFilters,
  useSearchInput,
} from './table/FilterBar.tsx'
export { FormBar } from './FormBar.tsx'
export { Icon, type IconName } from './graphics/Icon.tsx'
export { KeyValues } from './KeyValues.tsx'
export { HatchPattern } from './graphics/HatchPattern.tsx'
export {
  AwaitStrings,
  WithHelpStrings,
  WithLazyStrings,
  WithRuleStrings,
  WithRunStrings,
} from './page/WithLazyStrings.tsx'
export { SpiritLevel } from './graphics/SpiritLevel.tsx'
export { Loading } from './page/Loading.tsx'
export { Logo } from './graphics/Logo.tsx'
export { StatusIcon, type StatusIconName, StatusLabel, type Tone, toneTextClasses } from './graphics/StatusIcon.tsx'
export { Menu, type MenuItem, type MenuGroup } from './Menu.tsx'
export { QuantityText, Meter, MeterWithPercent, Progress } from './graphics/Meter.tsx'
export { EmptyState, Forbidden, Notice, UnknownValue } from './Notices.tsx'
export { type HeadValue, ObjectHead } from './page/ObjectHead.tsx'
export { PageHead } from './page/PageHead.tsx'
export { type PageTab, PageTabs, TabRows } from './page/PageTabs.tsx'
export { StatusListItem, StatusList } from './StatusList.tsx'
export { Popover, popoverItemClass } from './Popover.tsx'
export { GuideCard } from './GuideCard.tsx'
export { Fingerprint } from './Fingerprint.tsx'
export { UntrustedText } from './UntrustedText.tsx'
export { Card, Section } from './page/Section.tsx'
export { DotSeparated, Readout, Readouts } from './Readouts.tsx'
export { saveAs } from './save-as.ts'
export { Segmented } from './Segmented.tsx'
export { type Sort, sortRows, type SortValue } from './table/sort-rows.ts'
export { Sparkline } from './graphics/Sparkline.tsx'
export { Step, type StepVariant, Steps } from './Steps.tsx'
export { Tabs } from './Tabs.tsx'
export { Tooltip } from './Tooltip.tsx'
export { FoldedSection } from './page/FoldedSection.tsx'
export { AfterFirstPaint } from './page/AfterFirstPaint.tsx'
export { loadVirtualBody } from './table/load-virtual-body.ts'
export { ResultColumn, ResultColumns, type ResultLine } from './page/ResultColumn.tsx'
export { useMediaQuery } from './use-media-query.ts'
