export { ResourceHead } from './ResourceHead.tsx'
export { ResourceLists } from './ResourceList.tsx'
export { RowState } from './Row.tsx'
