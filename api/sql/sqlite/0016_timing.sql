-- The timing that was chosen for a registered circuit. With references, 'default' stands for 'fastest'.
ALTER TABLE circuits ADD COLUMN timing TEXT NOT NULL DEFAULT 'default';
