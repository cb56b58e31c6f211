import { createContext } from 'react';

/** An element that takes the timeline's tools, so that the lanes get their room. null: it is not mounted yet. */
export const ToolsPlace = createContext<HTMLElement | null | undefined>(undefined);
