/** A menu whose items are a group of the command table. The table is lazy-loaded after the first paint. */

import { useEffect, useReducer, useState } from 'react';
import { Menu, type MenuProps } from '../../components/popups/Menu.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { afterFirstPaint } from '../../core/lazy/afterFirstPaint.ts';
import { type MenuId, type MenuItemsOf, useSlots } from '../../core/slots.ts';

export function CommandMenu({ menu, ...props }: { readonly menu: MenuId } & Omit<MenuProps, 'choices' | 'onOpen'>) {
  const app = useApp();
  const messages = useMessages();
  const language = useLanguage();
  const { loadMenus } = useSlots();
  const [table, setTable] = useState<{ readonly menuItemsOf: MenuItemsOf }>();
  // The items are read from the stores whenever the menu opens, and not before it first does.
  const [openCount, countOpening] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    // A failure is reported when the user opens the menu.
    void afterFirstPaint()
      .then(loadMenus)
      .then(setTable, () => undefined);
  }, [loadMenus]);

  function onOpen(): void {
    countOpening();
    if (table === undefined) loadMenus().then(setTable, app.actions.reportChunkError);
  }

  const choices = table === undefined || openCount === 0 ? [] : table.menuItemsOf(menu, { app, language, messages });
  return <Menu {...props} choices={choices} onOpen={onOpen} />;
}
